<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.claudeflow.swarm</groupId><artifactId>swarm-parent</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>documents</artifactId>
  <description>Turns documents into what a language model can read, and reads and writes tables.</description>
  <dependencies>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>mesh-kit</artifactId></dependency>
    <dependency><groupId>io.claudeflow.swarm</groupId><artifactId>workspace</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.pdfbox</groupId><artifactId>pdfbox</artifactId></dependency>
    <dependency><groupId>org.apache.pdfbox</groupId><artifactId>pdfbox-io</artifactId></dependency>
    <dependency><groupId>org.apache.pdfbox</groupId><artifactId>fontbox</artifactId></dependency>
    <dependency><groupId>org.apache.pdfbox</groupId><artifactId>jbig2-imageio</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.apache.tika</groupId><artifactId>tika-core</artifactId></dependency>
    <dependency><groupId>org.apache.tika</groupId><artifactId>tika-encoding-detector-html</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.apache.tika</groupId><artifactId>tika-ml-junkdetect</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.apache.tika</groupId><artifactId>tika-parser-html-module</artifactId></dependency>
    <dependency><groupId>org.apache.tika</groupId><artifactId>tika-parser-microsoft-module</artifactId></dependency>
    <dependency><groupId>org.apache.tika</groupId><artifactId>tika-parser-miscoffice-module</artifactId></dependency>
    <dependency><groupId>org.apache.tika</groupId><artifactId>tika-parser-text-module</artifactId></dependency>
    <dependency><groupId>org.apache.james</groupId><artifactId>apache-mime4j-core</artifactId></dependency>
    <dependency><groupId>org.apache.james</groupId><artifactId>apache-mime4j-dom</artifactId></dependency>
    <dependency><groupId>org.apache.poi</groupId><artifactId>poi</artifactId></dependency>
    <dependency><groupId>org.apache.poi</groupId><artifactId>poi-ooxml</artifactId></dependency>
    <dependency><groupId>org.apache.poi</groupId><artifactId>poi-ooxml-lite</artifactId></dependency>
    <dependency><groupId>org.apache.poi</groupId><artifactId>poi-scratchpad</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-to-slf4j</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.drewnoakes</groupId><artifactId>metadata-extractor</artifactId></dependency>
    <dependency><groupId>net.coobird</groupId><artifactId>thumbnailator</artifactId></dependency>
    <dependency><groupId>com.twelvemonkeys.imageio</groupId><artifactId>imageio-webp</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-params</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <!-- POI, Tika and ImageIO load these at run time. -->
          <ignoredUnusedDeclaredDependencies combine.children="append">
            <dependency>org.apache.poi:poi-ooxml-lite</dependency>
            <dependency>org.apache.poi:poi-scratchpad</dependency>
            <dependency>org.apache.tika:tika-encoding-detector-html</dependency>
            <dependency>org.apache.tika:tika-ml-junkdetect</dependency>
            <dependency>org.apache.logging.log4j:log4j-to-slf4j</dependency>
            <dependency>org.apache.pdfbox:jbig2-imageio</dependency>
            <dependency>com.twelvemonkeys.imageio:imageio-webp</dependency>
          </ignoredUnusedDeclaredDependencies>
          <ignoredNonTestScopedDependencies><dependency>org.apache.poi:poi-ooxml-lite</dependency></ignoredNonTestScopedDependencies>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
