<?xml version="1.0" encoding="UTF-8"?>
<facelet-taglib xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
  <namespace>jitrace</namespace>
  <tag><tag-name>ago</tag-name><source>ago.xhtml</source></tag>
  <tag><tag-name>dialog</tag-name><source>dialog.xhtml</source></tag>
  <tag><tag-name>filters</tag-name><source>filters.xhtml</source></tag>
  <tag><tag-name>form</tag-name><source>form.xhtml</source></tag>
  <tag><tag-name>icon</tag-name><source>icon.xhtml</source></tag>
  <tag><tag-name>opens</tag-name><source>opens.xhtml</source></tag>
  <tag><tag-name>pager</tag-name><source>pager.xhtml</source></tag>
  <tag><tag-name>pick</tag-name><source>pick.xhtml</source></tag>
  <tag><tag-name>rowAction</tag-name><source>rowAction.xhtml</source></tag>
  <tag><tag-name>steps</tag-name><source>steps.xhtml</source></tag>
</facelet-taglib>
