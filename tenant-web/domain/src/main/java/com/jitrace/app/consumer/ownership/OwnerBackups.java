package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Stores owners' encrypted lists. A backup's name is also its access secret, so only the name's hash is stored. */
@ApplicationScoped
public class OwnerBackups {
    public static final int CONTENT_CHARACTERS_MAX = 64 << 10;

    private final Databases databases;

    @Inject
    OwnerBackups(Databases databases) {
        this.databases = databases;
    }

    public Optional<String> read(String name) {
        return databases
                .control(Sql.of("SELECT content FROM owner_shelf WHERE name_hash = ?", hash(name))::texts)
                .stream()
                .findFirst();
    }

    /** Replaces the content; "" removes the shelf. False, unless the name has 64 hex digits and the content is base64 within the limit. */
    public boolean write(String name, String content) {
        if (!name.matches("[0-9a-f]{64}")
                || content.length() > CONTENT_CHARACTERS_MAX
                || !content.matches("[A-Za-z0-9+/=]*")) {
            return false;
        }
        Sql change = content.isEmpty()
                ? Sql.of("DELETE FROM owner_shelf WHERE name_hash = ?", hash(name))
                : Sql.of("REPLACE INTO owner_shelf (name_hash, content) VALUES (?, ?)", hash(name), content);
        return databases.control(session -> {
            change.execute(session);
            return true;
        });
    }

    private static String hash(String name) {
        return Hash.over(name.getBytes(StandardCharsets.UTF_8)).hex();
    }
}
