<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>distsys</groupId>
    <artifactId>distsys-course</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>distsys</artifactId>
  <name>Distributed Systems, Live: course</name>
  <description>The course's protocols, exercises, problems and incidents, in one jar with the engine.</description>

  <dependencies>
    <dependency><groupId>distsys</groupId><artifactId>distsys-engine</artifactId><version>${project.version}</version></dependency>
    <!-- All that the engine can use: lib/engine/pom.xml gives the reasons. -->
    <dependency><groupId>org.dflib.jjava</groupId><artifactId>jjava-jupyter</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.knowm.xchart</groupId><artifactId>xchart</artifactId></dependency>
    <!-- XChart writes SVG with it, but leaves it optional -->
    <dependency>
      <groupId>de.erichseifert.vectorgraphics2d</groupId><artifactId>VectorGraphics2D</artifactId><version>0.13</version><scope>runtime</scope>
    </dependency>
    <dependency><groupId>tech.tablesaw</groupId><artifactId>tablesaw-core</artifactId></dependency>
    <dependency><groupId>com.github.albfernandez</groupId><artifactId>juniversalchardet</artifactId></dependency>
    <!-- without a provider Tablesaw's first use prints three SLF4J lines into a cell -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <!-- compile scope, not test: cells and the projects that ./course answer writes use it -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-engine</artifactId><version>${junit.version}</version></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><version>${junit.version}</version></dependency>

    <!-- shared fixtures -->
    <dependency>
      <groupId>distsys</groupId><artifactId>distsys-engine</artifactId>
      <version>${project.version}</version><type>test-jar</type><scope>test</scope>
    </dependency>
    <!-- the rules of place -->
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>1.5.1</version><scope>test</scope></dependency>
    <!-- properties over many inputs -->
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <!-- speed is measured with benchmarks, never with timed tests -->
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>1.37</version><scope>test</scope></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>1.37</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>distsys</finalName>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- for Shift-Tab -->
      <resource><directory>src/main/java</directory><targetPath>META-INF/sources</targetPath></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution><id>default-testCompile</id>
            <configuration>
              <proc>full</proc>
              <annotationProcessors><annotationProcessor>org.openjdk.jmh.generators.BenchmarkProcessor</annotationProcessor></annotationProcessors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise Shade would start from its own last result, with the engine's old classes:
               https://maven.apache.org/plugins/maven-jar-plugin/jar-mojo.html#forceCreation -->
          <forceCreation>true</forceCreation>
          <archive>
            <manifest>
              <!-- The library's jar is the kernel's launcher: its manifest fixes the class path and its order. -->
              <addClasspath>true</addClasspath><classpathPrefix>lib/</classpathPrefix>
              <mainClass>distsys.kernel.Main</mainClass>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
            <manifestEntries>
              <Class-Path>lib/jjava.jar lib/distsys-wild.jar lib/distsys-classroom.jar</Class-Path>
              <Add-Opens>jdk.jshell/jdk.jshell java.base/java.util</Add-Opens>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
              <Launcher-Agent-Class>distsys.kernel.Agent</Launcher-Agent-Class>
              <Premain-Class>distsys.kernel.Agent</Premain-Class>
              <Can-Retransform-Classes>true</Can-Retransform-Classes>
            </manifestEntries>
          </archive>
        </configuration>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration><outputDirectory>${assembled}</outputDirectory></configuration>
          </execution>
          <execution>
            <!-- The classroom's tests share our fixtures. Like the engine's, this jar is never skipped. -->
            <goals><goal>test-jar</goal></goals>
            <configuration><skip>false</skip><archive combine.self="override"/></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- One jar holds both modules: it is the kernel's launcher and agent, and what the grader and node processes are given. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId>
        <executions><execution><goals><goal>shade</goal></goals></execution></executions>
        <configuration>
          <createDependencyReducedPom>false</createDependencyReducedPom>
          <artifactSet><includes><include>distsys:distsys-engine</include></includes></artifactSet>
          <filters>
            <filter><artifact>distsys:distsys-engine</artifact><excludes><exclude>META-INF/MANIFEST.MF</exclude></excludes></filter>
          </filters>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- In the version that Tablesaw asks for. These classes use nothing else of ICU; TrimmedJarsTest reads a file with them. -->
            <id>charset-detector</id><phase>generate-resources</phase><goals><goal>unpack</goal></goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <markersDirectory>${project.build.outputDirectory}/META-INF/unpacked</markersDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId><version>74.2</version>
                  <includes>com/ibm/icu/text/Charset*.class,LICENSE</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>^LICENSE$</pattern><replacement>META-INF/LICENSE-icu4j</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <phase>package</phase><goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${assembled}/lib</outputDirectory>
              <includeScope>runtime</includeScope><excludeGroupIds>distsys</excludeGroupIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
