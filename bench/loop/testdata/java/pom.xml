<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- It only names the jars. The benchmark compiles and runs the tests without Maven. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.github.zoobreak</groupId><artifactId>bench-loop</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><version>5.9.0</version></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId><version>1.13.4</version></dependency>
  </dependencies>
</project>
