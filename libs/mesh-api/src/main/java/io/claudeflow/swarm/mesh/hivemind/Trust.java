package io.claudeflow.swarm.mesh.hivemind;

/**
 * The trusted issuer of tokens, and the accepted accounts.
 *
 * @param issuer         the claim {@code iss}
 * @param audience       must be in {@code aud}
 * @param namespace      the agents' namespace
 * @param serviceAccount the agents' ServiceAccount
 * @param userAccount    the ServiceAccount for users; empty: none
 * @param jobAccount     the ServiceAccount of the pods of Jobs; empty: none
 * @param jwks           the issuer's keys, a JSON Web Key Set
 */
public record Trust(String issuer, String audience, String namespace, String serviceAccount, String userAccount,
        String jobAccount, String jwks) {}
