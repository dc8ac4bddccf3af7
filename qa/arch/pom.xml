<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-parent</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>swarm-arch</artifactId>
  <description>The house's rules as tests: edges between modules, pure features, names, homes of vendor types.</description>
  <properties>
    <maven.install.skip>true</maven.install.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>mesh-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>mesh-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>hivemind-service</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>memory-gateway</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>model-gateway</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>neural-service</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>autoscaler-service</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>agent-runtime</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>operator-verticle</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>local-cluster</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-benchmarks</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-params</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables><repository.root>${maven.multiModuleProjectDirectory}</repository.root></systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <!-- Read as class files, not used as types. -->
          <ignoredUnusedDeclaredDependencies>
            <dependency>io.claudeflow.swarm:*</dependency>
            <dependency>org.jspecify:jspecify</dependency>
          </ignoredUnusedDeclaredDependencies>
          <!-- Ratis' third-party jar carries a copy of the JSpecify annotations, which the analysis finds first. -->
          <ignoredUsedUndeclaredDependencies><dependency>org.apache.ratis:ratis-thirdparty-misc</dependency></ignoredUsedUndeclaredDependencies>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
