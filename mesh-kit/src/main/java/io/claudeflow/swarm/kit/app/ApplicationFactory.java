package io.claudeflow.swarm.kit.app;

import io.claudeflow.swarm.kit.config.Environment;
import io.vertx.core.Vertx;

/** The composition root of a service. Used by its {@code Main} and by kubelets that run images inside their JVM. */
@FunctionalInterface
public interface ApplicationFactory {
    /**
     * Reads the configuration and creates the service, without starting it.
     *
     * @throws io.claudeflow.swarm.kit.config.ConfigException with all problems
     */
    Application create(Environment environment, Vertx vertx);
}
