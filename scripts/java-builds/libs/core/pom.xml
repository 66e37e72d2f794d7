<project>
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.example</groupId><artifactId>shop</artifactId><version>1</version><relativePath>../..</relativePath></parent>
  <artifactId>core</artifactId>
</project>
