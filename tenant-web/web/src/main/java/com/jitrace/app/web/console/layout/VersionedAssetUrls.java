package com.jitrace.app.web.console.layout;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Addresses of styles and scripts that change with their content, so that no browser shows a page with those of another version. */
@Named
@ApplicationScoped
public class VersionedAssetUrls {
    private final Map<String, String> addresses = new ConcurrentHashMap<>();

    public String of(String name) {
        return addresses.computeIfAbsent("/static/" + name, path -> {
            try (InputStream file =
                    FacesContext.getCurrentInstance().getExternalContext().getResourceAsStream(path)) {
                return path + "?v=" + Integer.toHexString(Arrays.hashCode(file.readAllBytes()));
            } catch (IOException e) {
                throw new UncheckedIOException(path + " cannot be read", e);
            }
        });
    }
}
