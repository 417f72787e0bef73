package com.jitrace.app.start;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.web.monitoring.RequestsInFlight;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Closes the HTTP port of Payara Micro as the first step of a stop, so that a proxy asks another node. Payara would close it last, and answer 500
 * while it takes the application down. It has no public interface for this, so its classes are called by name.
 */
@ApplicationScoped
class HttpPortCloser implements BackgroundWorker {
    private static final Logger LOG = Logger.getLogger(HttpPortCloser.class.getName());
    private static final String LISTENER = "http-listener";

    private final RequestsInFlight requests;

    @Inject
    HttpPortCloser(RequestsInFlight requests) {
        this.requests = requests;
    }

    @Override
    public void start(Threads threads) {
        // the port of a full server also serves other applications
        if (System.getProperty("fish.payara.micro.BootJar") == null) {
            return;
        }
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(this, arguments);
            } else if (call(arguments[0], "name").equals("prepare_shutdown")) {
                close();
            }
            return null;
        };
        try {
            Class<?> type = Class.forName("org.glassfish.api.event.EventListener");
            Object events = service("org.glassfish.api.event.Events");
            events.getClass()
                    .getMethod("register", type)
                    .invoke(events, Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
        } catch (ReflectiveOperationException e) {
            LOG.log(Level.WARNING, "a stop will not close the port first: take this node out of the proxy before", e);
        }
    }

    private void close() throws ReflectiveOperationException {
        Object grizzly = service("com.sun.enterprise.v3.services.impl.GrizzlyService");
        Method find = grizzly.getClass().getDeclaredMethod("getNetworkProxy", String.class);
        find.setAccessible(true);
        Object port = find.invoke(grizzly, LISTENER);
        if (port != null) {
            call(call(call(port, "getUnderlyingListener"), "getTransport"), "unbindAll");
            requests.drain();
            grizzly.getClass().getMethod("removeNetworkProxy", String.class).invoke(grizzly, LISTENER);
        }
    }

    private static Object service(String type) throws ReflectiveOperationException {
        return Class.forName("org.glassfish.internal.api.Globals")
                .getMethod("get", Class.class)
                .invoke(null, Class.forName(type));
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }
}
