<?xml version="1.0"?>
<ruleset name="Scrip">
  <file>autoload.php</file>
  <file>src</file>
  <file>test</file>
  <rule ref="PSR12"/>
  <rule ref="Generic.PHP.RequireStrictTypes"/>
  <rule ref="Generic.Files.LineLength">
    <properties>
      <property name="lineLimit" value="180"/>
    </properties>
  </rule>
</ruleset>
