<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>swarm-benchmarks</artifactId>
  <description>What the scripts below this folder run to measure. Compiled and checked with everything else, run by nobody else.</description>
  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>mesh-api</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>mesh-kit</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>hivemind-service</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>memory-gateway</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>neural-service</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>autoscaler-service</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>documents</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>workspace</artifactId></dependency>
    <dependency><groupId>com.microsoft.onnxruntime</groupId><artifactId>onnxruntime</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-grpc-common</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-grpc-client</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <!-- Ratis' third-party jar carries a copy of the JSpecify annotations, to which the analysis attributes them. -->
          <ignoredUnusedDeclaredDependencies><dependency>org.jspecify:jspecify</dependency></ignoredUnusedDeclaredDependencies>
          <ignoredUsedUndeclaredDependencies><dependency>org.apache.ratis:ratis-thirdparty-misc</dependency></ignoredUsedUndeclaredDependencies>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
