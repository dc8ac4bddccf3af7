<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-parent</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>tables</artifactId>
  <description>Reads, writes and updates tables: CSV, JSON Lines and workbooks.</description>
  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>mesh-kit</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>documents</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-csv</artifactId></dependency>
    <dependency><groupId>org.apache.poi</groupId><artifactId>poi</artifactId></dependency>
    <dependency><groupId>org.apache.poi</groupId><artifactId>poi-ooxml</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.poi</groupId><artifactId>poi-ooxml-lite</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-params</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
