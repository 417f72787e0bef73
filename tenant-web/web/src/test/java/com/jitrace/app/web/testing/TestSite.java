package com.jitrace.app.web.testing;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.monitoring.PublicDeadlineFilter;
import com.jitrace.app.web.publicpage.BrandDomainFilter;
import com.jitrace.app.web.publicpage.DomainVerificationFileFilter;
import com.jitrace.app.web.publicpage.SecretLinkFilter;
import com.jitrace.app.web.rest.RestApplication;
import com.jitrace.app.web.security.IdempotencyFilter;
import com.jitrace.app.web.security.SecurityFilter;
import com.jitrace.app.web.security.SupportAccessFilter;
import com.jitrace.app.web.security.signin.ReadModelCatchUpFilter;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.MultipartConfigElement;
import jakarta.servlet.Servlet;
import jakarta.servlet.annotation.MultipartConfig;
import jakarta.servlet.annotation.WebServlet;
import jakarta.ws.rs.ApplicationPath;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.ee11.servlet.ServletHolder;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;
import org.glassfish.jersey.servlet.ServletContainer;
import org.jspecify.annotations.Nullable;

/**
 * The product's filters, REST resources and resolver on {@link TestApplication}, served by Jetty on a free port of this machine. It has no Faces, so no
 * pages. The first test that needs it starts it, and it stops with the process.
 */
final class TestSite {
    /** The folder of the web module, also when the tests of the module beside it run. */
    static final Path MODULE = Path.of("../web").toAbsolutePath().normalize();

    static final String API =
            RestApplication.class.getAnnotation(ApplicationPath.class).value();
    private static final String HOST = "127.0.0.1";
    private static @Nullable String url;

    private TestSite() {}

    static synchronized String url() {
        if (url == null) {
            try {
                url = "http://" + HOST + ":" + start(TestApplication.running());
            } catch (Exception e) {
                throw new IllegalStateException("the site for tests did not start", e);
            }
        }
        return url;
    }

    private static int start(TestApplication application) throws Exception {
        QueuedThreadPool threads = new QueuedThreadPool();
        threads.setDaemon(true);
        Server server = new Server(threads);
        ServerConnector connector = new ServerConnector(server);
        connector.setHost(HOST);
        // as in the product, RequestPathGuard decides about encoded slashes
        connector
                .getConnectionFactory(HttpConnectionFactory.class)
                .getHttpConfiguration()
                .setUriCompliance(UriCompliance.LEGACY);
        connector.open();
        server.addConnector(connector);
        // the security filter answers only at the port of the settings
        System.setProperty("jitrace.port", String.valueOf(connector.getLocalPort()));
        server.setHandler(webApplication(application));
        server.start();
        return connector.getLocalPort();
    }

    /** The filters stand in the order of web.xml. */
    private static ServletContextHandler webApplication(TestApplication application) {
        ServletContextHandler web = new ServletContextHandler();
        web.getServletHandler().setDecodeAmbiguousURIs(true);
        EnumSet<DispatcherType> requests = EnumSet.of(DispatcherType.REQUEST);
        web.addFilter(new ContainerRequests(), "/*", requests);
        web.addFilter(application.the(PublicDeadlineFilter.class), "/*", requests);
        web.addFilter(application.the(DomainVerificationFileFilter.class), "*.txt", requests);
        web.addFilter(application.the(DomainVerificationFileFilter.class), "*.html", requests);
        web.addFilter(application.the(BrandDomainFilter.class), "/*", requests);
        web.addFilter(application.the(SupportAccessFilter.class), "/api/*", requests);
        web.addFilter(application.the(SecurityFilter.class), "/*", requests);
        web.addFilter(application.the(SecretLinkFilter.class), "/supplier-sheet/*", requests);
        web.addFilter(application.the(SecretLinkFilter.class), "/supplier-claim/*", requests);
        web.addFilter(application.the(SecretLinkFilter.class), "/report/*", requests);
        web.addFilter(application.the(ReadModelCatchUpFilter.class), "/api/*", requests);
        web.addFilter(application.the(ReadModelCatchUpFilter.class), "/epcis/*", requests);
        web.addFilter(application.the(IdempotencyFilter.class), "/api/*", requests);
        ResourceConfig resources = new ResourceConfig(Set.copyOf(WebBeans.resourcesAndProviders()))
                .property(ServerProperties.WADL_FEATURE_DISABLE, true);
        ServletHolder jersey = new ServletHolder(new ServletContainer(resources));
        jersey.setInitOrder(1);
        web.addServlet(jersey, API + "/*");
        for (Class<? extends Servlet> type : WebBeans.SERVLETS) {
            ServletHolder servlet = new ServletHolder(application.the(type));
            Optional.ofNullable(type.getAnnotation(MultipartConfig.class))
                    .map(MultipartConfigElement::new)
                    .ifPresent(servlet.getRegistration()::setMultipartConfig);
            for (String path : type.getAnnotation(WebServlet.class).value()) {
                web.addServlet(servlet, path);
            }
        }
        web.setBaseResourceAsPath(MODULE.resolve("src/main/webapp"));
        return web;
    }
}
