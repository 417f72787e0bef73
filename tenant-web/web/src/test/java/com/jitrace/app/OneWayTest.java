package com.jitrace.app;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.rules.CompiledClasses;
import com.tngtech.archunit.core.domain.JavaClasses;
import jakarta.json.Json;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** There is one way for each thing that many classes need. */
class OneWayTest {
    private static final JavaClasses BUILT =
            CompiledClasses.in(CompiledClasses.FOLDER, Path.of("../domain").resolve(CompiledClasses.FOLDER));

    @Test
    void jsonIsMadeByTheJsonFactory() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(JsonFactory.class)
                .should()
                .dependOnClassesThat()
                .areAssignableTo(Json.class)
                .check(BUILT);
    }

    @Test
    void databasesAloneKnowsTransactions() {
        noClasses()
                .that()
                .haveNameNotMatching(".*\\.tenancy\\.(Databases|Transaction)")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(UserTransaction.class, TransactionSynchronizationRegistry.class)
                .check(BUILT);
    }

    @Test
    void clientAddressAloneAsksTheContainerWhoTheClientIs() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(ClientAddress.class)
                .should()
                .accessTargetWhere(target(nameMatching("getRemote(Addr|Host)")))
                .check(BUILT);
    }

    @Test
    void headersOfProxiesAreReadForTheClientsAddressAlone() throws IOException {
        Pattern header = Pattern.compile("\"(X-)?Forwarded|\"X-Real-IP\"", Pattern.CASE_INSENSITIVE);
        List<String> readers = new ArrayList<>();
        for (Path sources : List.of(
                Path.of("src/main/java"), Path.of("../domain/src/main/java"), Path.of("../demo/src/main/java"))) {
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (header.matcher(Files.readString(file)).find()) {
                        readers.add(file.getFileName().toString());
                    }
                }
            }
        }
        assertThat(readers).containsExactly("ClientAddress.java");
    }
}
