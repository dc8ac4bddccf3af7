<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-parent</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>jobs</artifactId>
  <description>The two jobs as a library: a failing check becomes a checked patch, and documents become a checked table.</description>
  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-api</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>mesh-kit</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>mesh-api</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>task-json</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>workspace</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>documents</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>tables</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>forges</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-client</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-spec</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-params</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
