package io.claudeflow.swarm.operator.cluster.certificate;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How swarms get certificates.
 *
 * @param life lifetime of a certificate; zero: the pods of new swarms have none and use no TLS
 * @param issuer cert-manager issuer for the authority of each swarm; null: the operator creates it
 */
public record Issuance(Duration life, @Nullable Issuer issuer) {}
