package com.jitrace.app.channel.flow;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.Session;

/** The queries of the page Channels as the last release has them, loaded from its built checkout. */
final class ReleasedChannelQueries extends URLClassLoader {
    private static final List<String> OF_THE_PAGE = List.of("places", "flows", "partners", "days", "allOutside");

    ReleasedChannelQueries(Path checkout) throws IOException {
        super(jars(checkout.resolve("platform-ear/micro/target/jitrace/WEB-INF/lib")), Session.class.getClassLoader());
    }

    private static URL[] jars(Path folder) throws IOException {
        List<URL> jars = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, "tenant-domain-*.jar")) {
            for (Path jar : all) {
                jars.add(jar.toUri().toURL());
            }
        }
        return jars.toArray(URL[]::new);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("com.jitrace.app.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    /** Returns what each query has read. */
    List<Object> readPage(int days, long today) {
        try {
            Object filter = make(ChannelMapFilter.class, days, "", "", "");
            Object queries = make(FilteredCheckTotalQueries.class, filter, today);
            List<Object> results = new ArrayList<>();
            for (String name : OF_THE_PAGE) {
                Method query = queries.getClass().getDeclaredMethod(name);
                query.setAccessible(true);
                results.add(query.invoke(queries));
            }
            return results;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the release's queries have failed", e);
        }
    }

    private Object make(Class<?> ofThisVersion, Object... components) throws ReflectiveOperationException {
        Constructor<?> only = loadClass(ofThisVersion.getName()).getDeclaredConstructors()[0];
        only.setAccessible(true);
        return only.newInstance(components);
    }
}
