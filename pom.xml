<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>distsys</groupId>
  <artifactId>distsys-course</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Distributed Systems, Live</name>
  <description>A course of Jupyter notebooks on distributed systems, in Java, and the library that its cells run on.</description>

  <modules>
    <module>lib/engine</module>
    <module>lib/course</module>
    <module>lib/classroom</module>
    <module>lib/wild</module>
  </modules>

  <properties>
    <!-- The course's version, for Java and Python: https://maven.apache.org/guides/mini/guide-maven-ci-friendly.html -->
    <revision>1.0.0</revision>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- equal sources give an equal jar -->
    <project.build.outputTimestamp>2025-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- The course's jar, with the jars that it needs in lib/ beside it: what the kernel and the grader start from. -->
    <assembled>${project.basedir}/../target</assembled>
    <junit.version>6.1.3</junit.version>
    <checkstyle.version>14.6.0</checkstyle.version>
    <!-- Grading whole classes takes minutes. -DexcludedGroups=full runs that too; -DexcludedGroups=grading,full,slow is quickest. -->
    <excludedGroups>grading,full</excludedGroups>
    <tests.seconds>3600</tests.seconds>
  </properties>

  <!-- What the modules of lib/ use; each says why. -->
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.dflib.jjava</groupId><artifactId>jjava-jupyter</artifactId><version>1.0-a8</version></dependency>
      <dependency><groupId>org.knowm.xchart</groupId><artifactId>xchart</artifactId><version>4.0.4</version></dependency>
      <dependency>
        <groupId>tech.tablesaw</groupId><artifactId>tablesaw-core</artifactId><version>0.44.4</version>
        <!-- 14 MB, of which Table.read() needs only the charset detector: see the execution charset-detector in lib/course/pom.xml -->
        <exclusions><exclusion><groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId></exclusion></exclusions>
      </dependency>
      <!-- The version that Tablesaw reads with. It is no longer maintained (its issue 534), so replace it when Tablesaw does. -->
      <dependency><groupId>com.univocity</groupId><artifactId>univocity-parsers</artifactId><version>2.9.1</version></dependency>
      <!-- Stay on 2.x: Jackson 3 renames its packages, and the engine's public methods take and return its types. -->
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>2.23.1</version></dependency>
      <!-- in step with jackson-databind -->
      <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-toml</artifactId><version>2.23.1</version></dependency>
      <!-- the library and its extensions must have the same version -->
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>0.33.0</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>0.33.0</version></dependency>
      <dependency><groupId>com.github.albfernandez</groupId><artifactId>juniversalchardet</artifactId><version>2.5.2</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.20</version></dependency>
      <!-- Stay on 1.9: 1.10.0 is reported to print harmful text into test output (https://github.com/camunda/camunda/issues/54280). -->
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>1.9.3</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
          <configuration>
            <proc>none</proc>
            <parameters>true</parameters>
            <compilerArgs>
              <!-- As the JDK compiles itself. Otherwise the first string concatenation starts up half of java.lang.invoke. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <forkCount>2</forkCount>  <!-- a JVM for each core, so none is left for a concurrent collector; test classes share no state -->
            <forkedProcessTimeoutInSeconds>${tests.seconds}</forkedProcessTimeoutInSeconds>
            <argLine>-ea -Ddistsys.invariants=true --add-opens java.base/java.util=ALL-UNNAMED -Djava.awt.headless=true -Xshare:auto -XX:+UseSerialGC -Xmn400m</argLine>
            <environmentVariables><LC_ALL>C.UTF-8</LC_ALL></environmentVariables>  <!-- tests write files with accented names -->
          </configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
      </plugins>
    </pluginManagement>
    <!-- Both wait for verify, so set-up does not download them. -->
    <plugins>
      <plugin>
        <!-- Through Ant, which can read the list of exempt files. ./course lint runs the other linters too: docs/checks.md. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version>
        <inherited>false</inherited>
        <dependencies>
          <dependency>
            <groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>${checkstyle.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>lint</id><phase>verify</phase><goals><goal>run</goal></goals>
            <configuration>
              <target>
                <!-- https://checkstyle.org/anttask.html -->
                <taskdef resource="com/puppycrawl/tools/checkstyle/ant/checkstyle-ant-task.properties"/>
                <checkstyle config="tools/lint/checkstyle.xml">
                  <fileset dir="." includes="lib/*/src/**/*.java,examples/*/src/**/*.java,web/src/**/*.java"
                           excludesfile="tools/lint/exempt.txt"/>
                </checkstyle>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Writes the version into the POMs that ./mvnw install publishes, which other projects could not read otherwise. -->
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId><version>1.10.2</version>
        <configuration>
          <flattenMode>resolveCiFriendliesOnly</flattenMode>
          <updatePomFile>true</updatePomFile>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
        <executions><execution><phase>verify</phase><goals><goal>flatten</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- See Depth.java. It takes hours. -->
    <profile>
      <id>full-depth</id>
      <activation><property><name>distsys.depth</name><value>full</value></property></activation>
      <properties>
        <excludedGroups>grading</excludedGroups>
        <tests.seconds>21600</tests.seconds>
      </properties>
    </profile>
    <!-- One sentence in place of a compiler error. As a profile, so that set-up need not download the plugin. -->
    <profile>
      <id>old-jdk</id>
      <activation><jdk>(,25)</jdk></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
            <executions><execution><goals><goal>enforce</goal></goals></execution></executions>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>${maven.compiler.release}</version>
                  <message>Maven is running on JDK ${java.version}; set JAVA_HOME to JDK ${maven.compiler.release} or newer.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- ./mvnw -Prelease -Dmaven.test.skip package also builds a sources jar and a Javadoc jar of each module. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.5.0</version>
            <configuration><excludeResources>true</excludeResources></configuration>
            <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version>
            <configuration><doclint>none</doclint><quiet>true</quiet><detectOfflineLinks>false</detectOfflineLinks></configuration>
            <executions><execution><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
