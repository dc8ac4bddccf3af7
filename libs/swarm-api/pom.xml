<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-parent</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>swarm-api</artifactId>
  <description>The four kinds as Java types; their CRDs are generated from them. No I/O.</description>
  <properties>
    <!-- The CRD generator loads these classes in Maven's own JVM, which may be a JDK 17. -->
    <maven.compiler.release>17</maven.compiler.release>
  </properties>
  <dependencies>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-model-core</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-model-common</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-model-apiextensions</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-model-autoscaling</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-model-networking</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <!-- On every class path too, though only the build needs them: who reads a field's annotations looks for the missing ones in each jar, each time. -->
    <dependency><groupId>io.fabric8</groupId><artifactId>generator-annotations</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>crd-generator-api-v2</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kube-api-test</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-jdk</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-params</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>../../k8s/crds</directory><targetPath>META-INF/swarm/crds</targetPath></resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><systemPropertyVariables><crds.generated>${project.build.directory}/crds</crds.generated></systemPropertyVariables></configuration>
      </plugin>
      <plugin>
        <groupId>io.fabric8</groupId><artifactId>crd-generator-maven-plugin</artifactId>
        <executions><execution><goals><goal>generate</goal></goals></execution></executions>
        <configuration>
          <outputDirectory>${project.build.directory}/crds</outputDirectory>
          <minimizeQuotes>true</minimizeQuotes>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <usedDependencies>
            <!-- Found by reflection and by ServiceLoader. -->
            <usedDependency>io.fabric8:kubernetes-client</usedDependency>
            <usedDependency>io.fabric8:kubernetes-httpclient-jdk</usedDependency>
          </usedDependencies>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- Makes Maven build qa/checks before all other modules, whose compiler and tests use it. -->
      <id>with-checks</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <dependencies><dependency><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-checks</artifactId><version>${project.version}</version></dependency></dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
