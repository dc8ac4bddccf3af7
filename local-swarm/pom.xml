<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>local-swarm</artifactId>
  <description>Runs a whole swarm on one machine: it starts and stops the local cluster with the services of this release.</description>
  <dependencies>
    <!-- First: a jar of Ratis holds copies of its classes. -->
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-api</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>mesh-kit</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>mesh-api</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>tables</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-client</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>jobs</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>local-cluster</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>operator-verticle</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>hivemind-service</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>memory-gateway</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>model-gateway</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>neural-service</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>autoscaler-service</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>agent-runtime</artifactId></dependency>
    <dependency><groupId>com.github.codemonstur</groupId><artifactId>embedded-redis</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-model-apps</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-model-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-core</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-params</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory><filtering>true</filtering></resource>
      <resource><directory>${project.basedir}/../k8s/kustomize/base</directory><excludes><exclude>kustomization.yaml</exclude></excludes><targetPath>META-INF/swarm/operator</targetPath></resource>
      <resource><directory>${project.basedir}/../k8s/monitoring</directory><targetPath>META-INF/swarm/monitoring</targetPath></resource>
    </resources>
  </build>
</project>
