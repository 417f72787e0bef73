package com.jitrace.app;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.rules.CompiledClasses;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.hibernate.LockMode;
import org.hibernate.SharedSessionContract;
import org.junit.jupiter.api.Test;

/** Tables are reached through repositories and query classes. */
class DataAccessTest {
    private static final JavaClasses BUILT =
            CompiledClasses.in(CompiledClasses.FOLDER, Path.of("../domain").resolve(CompiledClasses.FOLDER));
    private static final Path OLDER_CLASSES = Path.of("src/test/resources/direct-sql.txt");

    /** What repositories are built from. */
    private static final Set<String> DATABASE_PACKAGES = Set.of(
            "com.jitrace.app.organisation.tenancy",
            "com.jitrace.app.organisation.persistence",
            "com.jitrace.app.organisation.listing");

    @Test
    void onlyRepositoriesAndQueryClassesUseSqlOrASession() throws IOException {
        Set<String> users = BUILT.stream()
                .filter(type -> !DATABASE_PACKAGES.contains(type.getPackageName()) && !isRepository(type))
                .filter(DataAccessTest::usesSqlOrASession)
                .map(DataAccessTest::outermostName)
                .collect(Collectors.toCollection(TreeSet::new));
        List<String> older = Files.readAllLines(OLDER_CLASSES).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();

        assertThat(users.stream().filter(name -> !older.contains(name)))
                .as("move their queries to a …Repository or …Queries")
                .isEmpty();
        assertThat(older.stream().filter(name -> !users.contains(name)))
                .as("delete these lines of %s", OLDER_CLASSES)
                .isEmpty();
    }

    @Test
    void repositoriesLockEntitiesThroughRowLocks() {
        noClasses()
                .that(DescribedPredicate.describe("are repositories", DataAccessTest::isRepository))
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(LockModeType.class, LockMode.class)
                .because("Hibernate's own lock returns old values after an earlier read")
                .check(BUILT);
    }

    private static boolean usesSqlOrASession(JavaClass type) {
        return type.getDirectDependenciesFromSelf().stream()
                .map(Dependency::getTargetClass)
                .anyMatch(target -> target.isEquivalentTo(Sql.class)
                        || target.isAssignableTo(SharedSessionContract.class)
                        || target.isEquivalentTo(EntityManager.class));
    }

    /** The processor names the classes that it writes with an underscore. */
    private static boolean isRepository(JavaClass type) {
        return outermostName(type).matches(".*(Repository|Queries)_?");
    }

    private static String outermostName(JavaClass type) {
        return type.getEnclosingClass().map(DataAccessTest::outermostName).orElse(type.getSimpleName());
    }
}
