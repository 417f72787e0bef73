package com.jitrace.app;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.Identifier;
import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.rules.CompiledClasses;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.lang.ArchCondition;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.LockMode;
import org.hibernate.SharedSessionContract;
import org.junit.jupiter.api.Test;

/** Tables are reached through repositories and query classes. */
class DataAccessTest {
    private static final JavaClasses BUILT =
            CompiledClasses.in(CompiledClasses.FOLDER, Path.of("../domain").resolve(CompiledClasses.FOLDER));
    private static final Pattern BY_POSITION = Pattern.compile(
            "\\.get(String|Long|Int|Boolean|Bytes|Double|Object|BigDecimal)\\(\\d+[,)]|Object\\[]\\.class");

    private static final Pattern NAMES_ROWS = Pattern.compile("\\b(Sql|ResultSet|Session)\\b");

    /** What repositories are built from. */
    private static final Set<String> DATABASE_PACKAGES = Set.of(
            "com.jitrace.app.organisation.tenancy",
            "com.jitrace.app.organisation.persistence",
            "com.jitrace.app.organisation.listing");

    @Test
    void onlyRepositoriesAndQueryClassesUseSqlOrASession() {
        Set<String> users = BUILT.stream()
                .filter(type -> !DATABASE_PACKAGES.contains(type.getPackageName()) && !isRepository(type))
                .filter(DataAccessTest::usesSqlOrASession)
                .map(DataAccessTest::outermostName)
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(users).as("move their queries to a …Repository or …Queries").isEmpty();
    }

    @Test
    void queryClassesOnlyRead() {
        noClasses()
                .that(DescribedPredicate.describe(
                        "are query classes",
                        (JavaClass type) -> outermostName(type).endsWith("Queries")))
                .should()
                .callMethodWhere(DescribedPredicate.describe("writes rows", DataAccessTest::writesRows))
                .because("a class that changes a table is its repository")
                .check(BUILT);
    }

    /** The subqueries of {@code sync} are the only way for other packages to join the read model. */
    @Test
    void onlySyncHandsOutSql() {
        Set<String> members = BUILT.stream()
                .filter(type -> !DATABASE_PACKAGES.contains(type.getPackageName()))
                .filter(type -> !type.getPackageName().startsWith("com.jitrace.app.sync."))
                .filter(type -> !type.getModifiers().contains(JavaModifier.PRIVATE))
                .flatMap(type -> Stream.<JavaMember>concat(
                        type.getMethods().stream().filter(method -> involvesSql(method.getReturnType())),
                        type.getFields().stream().filter(field -> involvesSql(field.getType()))))
                .filter(member -> !member.getModifiers().contains(JavaModifier.PRIVATE))
                .map(JavaMember::getFullName)
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(members)
                .as("make these private to the class that runs the statement, or return records")
                .isEmpty();
    }

    /** JSON-B would store an id as an object, where stored events and their readers have a text. */
    @Test
    void eventsHaveTheTextOfAnId() {
        fields().that()
                .areDeclaredInClassesThat()
                .implement(DomainEvent.class)
                .should(ArchCondition.from(DescribedPredicate.describe(
                        "have no id type",
                        (JavaField field) -> field.getAllInvolvedRawTypes().stream()
                                .noneMatch(type -> type.isAssignableTo(Identifier.class)))))
                .check(BUILT);
    }

    private static boolean involvesSql(JavaType type) {
        return type.getAllInvolvedRawTypes().stream()
                .anyMatch(raw -> raw.isEquivalentTo(Sql.class) || raw.isEquivalentTo(SqlList.class));
    }

    private static boolean writesRows(JavaMethodCall call) {
        return call.getTargetOwner().isEquivalentTo(Sql.class)
                ? call.getName().matches("insert.*|update|delete|execute")
                : call.getTargetOwner().isAssignableTo(SharedSessionContract.class)
                        && call.getName().matches("persist|merge|remove|create(Native)?MutationQuery");
    }

    /** Loops over many columns compute their index. {@link Sql} itself reads results of one or two columns, whatever their names. */
    @Test
    void noColumnIsReadByItsPosition() throws IOException {
        List<Path> readers = new ArrayList<>();
        for (Path root : List.of(
                Path.of("src/main/java"), Path.of("../domain/src/main/java"), Path.of("../demo/src/main/java"))) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(one -> one.toString().endsWith(".java") && !one.endsWith("Sql.java"))
                        .toList()) {
                    String source = Files.readString(file);
                    if (NAMES_ROWS.matcher(source).find()
                            && BY_POSITION.matcher(source).find()) {
                        readers.add(file.getFileName());
                    }
                }
            }
        }
        assertThat(readers).as("read rows as records, or columns by name").isEmpty();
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
