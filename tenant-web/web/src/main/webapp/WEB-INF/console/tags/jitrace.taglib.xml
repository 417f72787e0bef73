<?xml version="1.0" encoding="UTF-8"?>
<facelet-taglib xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
  <namespace>jitrace</namespace>
  <tag><tag-name>ago</tag-name><source>ago.xhtml</source></tag>
  <tag><tag-name>dialog</tag-name><source>dialog.xhtml</source></tag>
  <tag><tag-name>form</tag-name><source>form.xhtml</source></tag>
  <tag><tag-name>icon</tag-name><source>icon.xhtml</source></tag>
  <tag><tag-name>opens</tag-name><source>opens.xhtml</source></tag>
  <tag><tag-name>pick</tag-name><source>pick.xhtml</source></tag>
  <tag><tag-name>pickPartner</tag-name><source>pickPartner.xhtml</source></tag>
  <tag><tag-name>rowAction</tag-name><source>rowAction.xhtml</source></tag>
  <tag><tag-name>steps</tag-name><source>steps.xhtml</source></tag>
  <tag><tag-name>chart</tag-name><source>chart.xhtml</source></tag>
  <tag><tag-name>list</tag-name><source>list.xhtml</source></tag>
  <tag><tag-name>ticks</tag-name><source>ticks.xhtml</source></tag>
  <tag><tag-name>column</tag-name><component><component-type>jitrace.column</component-type></component></tag>
  <tag><tag-name>listTable</tag-name><component><component-type>jitrace.listTable</component-type></component></tag>
  <tag><tag-name>choice</tag-name><component><component-type>jitrace.choice</component-type></component></tag>
  <tag><tag-name>day</tag-name><component><component-type>jitrace.day</component-type></component></tag>
  <tag><tag-name>region</tag-name><component><component-type>jitrace.region</component-type></component></tag>
  <tag><tag-name>upload</tag-name><component><component-type>jitrace.upload</component-type></component></tag>
</facelet-taglib>
