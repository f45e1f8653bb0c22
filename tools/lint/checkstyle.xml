<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- What new Java files are checked for: mistakes and what hinders a reader, no matters of taste. docs/checks.md says how. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="localeLanguage" value="en"/>
  <property name="localeCountry" value="US"/>

  <module name="JavadocPackage"/>  <!-- every package has a package-info.java -->
  <module name="FileLength"><property name="max" value="500"/></module>
  <module name="LineLength"><property name="max" value="140"/><property name="ignorePattern" value="^(import|package) "/></module>

  <module name="TreeWalker">
    <property name="skipFileOnJavaParseException" value="true"/>  <!-- else a file that is no Java ends the run, and the rest passes unread -->
    <module name="UnusedImports"/>
    <module name="AvoidStarImport"/>
    <module name="NeedBraces"/>
    <module name="StringLiteralEquality"/>  <!-- == on strings -->
    <module name="InnerAssignment"/>
    <module name="SuppressWarningsHolder"/>
  </module>

  <!-- a statement on one line needs no braces, one over several lines does -->
  <module name="SuppressWithNearbyTextFilter">
    <property name="checkPattern" value="NeedBraces"/>
    <property name="nearbyTextPattern" value="[;}]\s*(//.*)?$"/>
  </module>
  <!-- tests of a package lie beside it, under src/test: the package is described once -->
  <module name="SuppressionSingleFilter"><property name="checks" value="JavadocPackage"/><property name="files" value="[\\/]src[\\/]test[\\/]"/></module>
  <!-- The package distsys is in both modules of lib/, and the engine has its introduction. -->
  <module name="SuppressionSingleFilter"><property name="checks" value="JavadocPackage"/><property name="files" value="lib/course/src/main/java/distsys/\w+\.java"/></module>
  <!-- @SuppressWarnings("checkstyle:innerassignment") excuses one place -->
  <!-- So is this one, whose name in the classroom module is part of the command in docs/isolation.md. -->
  <module name="SuppressionSingleFilter"><property name="checks" value="JavadocPackage"/><property name="files" value="submissions/GradeFolder\.java"/></module>
  <module name="SuppressWarningsFilter"/>
</module>
