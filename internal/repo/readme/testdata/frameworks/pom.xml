<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId><artifactId>frameworks</artifactId><version>1</version>
  <properties><maven.compiler.source>11</maven.compiler.source><maven.compiler.target>11</maven.compiler.target></properties>
  <dependencies>
    <dependency><groupId>com.github.zoobreak</groupId><artifactId>zoobreak</artifactId><version>0.1.0-SNAPSHOT</version></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.13.4</version></dependency>
    <dependency><groupId>org.junit.vintage</groupId><artifactId>junit-vintage-engine</artifactId><version>5.13.4</version></dependency>
    <dependency><groupId>org.junit.support</groupId><artifactId>testng-engine</artifactId><version>1.0.6</version></dependency>
    <dependency><groupId>org.testng</groupId><artifactId>testng</artifactId><version>7.11.0</version></dependency>
    <!-- Its Byte Buddy has subroutines, with which Java 17 needs a writable class-data archive. -->
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-junit-jupiter</artifactId><version>4.11.0</version></dependency>
  </dependencies>
  <build><plugins><plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.3</version></plugin></plugins></build>
</project>
