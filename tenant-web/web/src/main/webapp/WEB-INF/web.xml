<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-app_6_0.xsd" version="6.0">
  <display-name>JiTrace</display-name>
  <context-param><param-name>jakarta.faces.PROJECT_STAGE</param-name><param-value>Production</param-value></context-param>
  <context-param><param-name>jakarta.faces.FACELETS_SKIP_COMMENTS</param-name><param-value>true</param-value></context-param>
  <context-param><param-name>jakarta.faces.INTERPRET_EMPTY_STRING_SUBMITTED_VALUES_AS_NULL</param-name><param-value>false</param-value></context-param>
  <context-param><param-name>jakarta.faces.STATE_SAVING_METHOD</param-name><param-value>server</param-value></context-param>
  <context-param><param-name>com.sun.faces.numberOfViewsInSession</param-name><param-value>15</param-value></context-param>
  <context-param><param-name>com.sun.faces.numberOfLogicalViews</param-name><param-value>15</param-value></context-param>
  <context-param><param-name>com.sun.faces.sendPoweredByHeader</param-name><param-value>false</param-value></context-param>
  <context-param><param-name>primefaces.THEME</param-name><param-value>none</param-value></context-param>
  <context-param><param-name>primefaces.PRIME_ICONS</param-name><param-value>false</param-value></context-param>
  <context-param><param-name>jakarta.faces.FACELETS_LIBRARIES</param-name><param-value>/WEB-INF/console/tags/jitrace.taglib.xml</param-value></context-param>
  <context-param><param-name>primefaces.CSP</param-name><param-value>true</param-value></context-param>
  <context-param><param-name>primefaces.MOVE_SCRIPTS_TO_BOTTOM</param-name><param-value>true</param-value></context-param>
  <context-param><param-name>primefaces.UPLOADER</param-name><param-value>native</param-value></context-param>

  <filter><filter-name>measures</filter-name><filter-class>com.jitrace.app.web.monitoring.RequestMetricsFilter</filter-class></filter>
  <filter><filter-name>deadline</filter-name><filter-class>com.jitrace.app.web.monitoring.PublicDeadlineFilter</filter-class></filter>
  <filter><filter-name>verification-file</filter-name><filter-class>com.jitrace.app.web.publicpage.DomainVerificationFileFilter</filter-class></filter>
  <filter><filter-name>brand-domain</filter-name><filter-class>com.jitrace.app.web.publicpage.BrandDomainFilter</filter-class></filter>
  <filter><filter-name>support</filter-name><filter-class>com.jitrace.app.web.security.SupportAccessFilter</filter-class></filter>
  <filter><filter-name>gate</filter-name><filter-class>com.jitrace.app.web.security.SecurityFilter</filter-class></filter>
  <filter><filter-name>secret-link</filter-name><filter-class>com.jitrace.app.web.publicpage.SecretLinkFilter</filter-class></filter>
  <filter><filter-name>projection</filter-name><filter-class>com.jitrace.app.web.security.signin.ReadModelCatchUpFilter</filter-class></filter>
  <filter><filter-name>idempotency</filter-name><filter-class>com.jitrace.app.web.security.IdempotencyFilter</filter-class></filter>
  <filter-mapping><filter-name>measures</filter-name><url-pattern>/*</url-pattern></filter-mapping>
  <filter-mapping><filter-name>deadline</filter-name><url-pattern>/*</url-pattern></filter-mapping>
  <filter-mapping><filter-name>verification-file</filter-name><url-pattern>*.txt</url-pattern><url-pattern>*.html</url-pattern></filter-mapping>
  <filter-mapping><filter-name>brand-domain</filter-name><url-pattern>/*</url-pattern></filter-mapping>
  <filter-mapping><filter-name>support</filter-name><url-pattern>/console/*</url-pattern><url-pattern>/api/*</url-pattern></filter-mapping>
  <filter-mapping>
    <filter-name>gate</filter-name><url-pattern>/*</url-pattern>
    <dispatcher>REQUEST</dispatcher><dispatcher>ERROR</dispatcher>
  </filter-mapping>
  <filter-mapping>
    <filter-name>secret-link</filter-name>
    <url-pattern>/console/*</url-pattern><url-pattern>/report/*</url-pattern><url-pattern>/supplier-sheet/*</url-pattern>
    <url-pattern>/supplier-claim/*</url-pattern>
  </filter-mapping>
  <filter-mapping>
    <filter-name>projection</filter-name>
    <url-pattern>/console/*</url-pattern><url-pattern>/api/*</url-pattern><url-pattern>/epcis/*</url-pattern>
  </filter-mapping>
  <filter-mapping><filter-name>idempotency</filter-name><url-pattern>/api/*</url-pattern></filter-mapping>

  <servlet>
    <servlet-name>faces</servlet-name>
    <servlet-class>jakarta.faces.webapp.FacesServlet</servlet-class>
    <load-on-startup>1</load-on-startup>
    <multipart-config>
      <max-file-size>52428801</max-file-size>
      <max-request-size>53477376</max-request-size>
      <file-size-threshold>1048576</file-size-threshold>
    </multipart-config>
  </servlet>
  <servlet-mapping><servlet-name>faces</servlet-name><url-pattern>*.xhtml</url-pattern></servlet-mapping>
  <servlet><servlet-name>error</servlet-name><servlet-class>com.jitrace.app.web.security.ErrorPage</servlet-class></servlet>
  <servlet-mapping><servlet-name>error</servlet-name><url-pattern>/error</url-pattern></servlet-mapping>

  <mime-mapping><extension>jsonld</extension><mime-type>application/ld+json</mime-type></mime-mapping>
  <mime-mapping><extension>csv</extension><mime-type>text/csv</mime-type></mime-mapping>
  <mime-mapping><extension>wasm</extension><mime-type>application/wasm</mime-type></mime-mapping>
  <session-config>
    <session-timeout>30</session-timeout>
    <cookie-config><name>jitrace-handle</name></cookie-config>
    <tracking-mode>COOKIE</tracking-mode>
  </session-config>
  <!-- browsers name no encoding for forms; without this the server takes Latin-1 -->
  <request-character-encoding>UTF-8</request-character-encoding>
  <error-page><location>/error</location></error-page>
</web-app>
