<?xml version="1.0"?>
<ruleset name="New code">
  <description>Rules for new lines of PHP, including tests.</description>
  <rule ref="rulesets/unusedcode.xml"/>
  <rule ref="rulesets/cleancode.xml/UndefinedVariable"/>
  <rule ref="rulesets/cleancode.xml/DuplicatedArrayKey"/>
  <rule ref="rulesets/cleancode.xml/ErrorControlOperator"/>
  <rule ref="rulesets/design.xml/EmptyCatchBlock"/>
  <rule ref="rulesets/codesize.xml/CyclomaticComplexity">
    <properties>
      <property name="reportLevel" value="16"/>
    </properties>
  </rule>
</ruleset>
