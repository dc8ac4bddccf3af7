<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-parent</artifactId><version>0.1.0</version><relativePath>../../../pom.xml</relativePath></parent>
  <artifactId>swarm-gpu-image</artifactId>
  <description>The neural service with ONNX Runtime's CUDA provider.</description>
  <properties><mdep.analyze.skip>true</mdep.analyze.skip></properties>
  <dependencies>
    <dependency>
      <groupId>io.claudeflow.swarm</groupId><artifactId>neural-service</artifactId>
      <exclusions><exclusion><groupId>com.microsoft.onnxruntime</groupId><artifactId>onnxruntime</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.microsoft.onnxruntime</groupId><artifactId>onnxruntime_gpu</artifactId><version>${onnxruntime.version}</version></dependency>
  </dependencies>
  <build>
    <resources><resource><directory>../services/src/main/container</directory><filtering>true</filtering></resource></resources>
    <plugins>
      <plugin>
        <groupId>com.google.cloud.tools</groupId><artifactId>jib-maven-plugin</artifactId>
        <executions><execution><phase>package</phase><goals><goal>buildTar</goal></goals></execution></executions>
        <configuration>
          <from><image>${images.gpu.base}</image></from>
          <to><image>claudeflow/swarm-neural-gpu:${project.version}</image></to>
          <container><jvmFlags>@/app/resources/jvm.args</jvmFlags><mainClass>io.claudeflow.swarm.neural.Main</mainClass></container>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
