package com.jitrace.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Limits what the container injects into one bean, by constructor, field or method, also in its superclasses. */
public final class InjectedDependencies {
    private static final SizeLimit LIMIT = new SizeLimit(5, "injected dependencies");
    private static final Set<String> INJECTING = Set.of(
            "jakarta.inject.Inject",
            "jakarta.ejb.EJB",
            "jakarta.annotation.Resource",
            "jakarta.persistence.PersistenceUnit",
            "jakarta.persistence.PersistenceContext");

    /** Clock, ids and database access say nothing about how many jobs a bean has. */
    private static final Set<String> NOT_COUNTED = Set.of(
            "java.time.Clock",
            "com.jitrace.app.organisation.tenancy.IdGenerator",
            "com.jitrace.app.organisation.tenancy.Databases",
            "com.jitrace.app.organisation.unitofwork.UnitOfWork");

    private static final Pattern REPOSITORY = Pattern.compile(".*(Repository|Queries)(\\$Factory)?");

    private InjectedDependencies() {}

    /**
     * The beans with too many dependencies, and the exceptions that are out of date; empty if there are none.
     *
     * @param exceptions lines like {@code GoodsMovementPage 12}; the names have no package, so that a class can move
     */
    public static List<String> violations(Path classes, Path exceptions) throws IOException {
        Map<String, Integer> counts = new HashMap<>();
        for (JavaClass bean : CompiledClasses.in(classes)) {
            counts.merge(bean.getSimpleName(), count(bean), Math::max);
        }
        return LIMIT.violations(counts, exceptions);
    }

    private static int count(JavaClass bean) {
        return (int) bean.getAllMembers().stream()
                .filter(InjectedDependencies::isInjected)
                .filter(member -> member.getOwner().equals(bean) || !isConstructor(member))
                .flatMap(InjectedDependencies::injectedTypes)
                .filter(type -> !NOT_COUNTED.contains(type.getName())
                        && !REPOSITORY.matcher(type.getName()).matches())
                .count();
    }

    private static Stream<JavaClass> injectedTypes(JavaMember member) {
        return member instanceof JavaCodeUnit code
                ? code.getRawParameterTypes().stream()
                : Stream.of(((JavaField) member).getRawType());
    }

    private static boolean isInjected(JavaMember member) {
        return INJECTING.stream().anyMatch(member::isAnnotatedWith);
    }

    private static boolean isConstructor(JavaMember member) {
        return member instanceof JavaCodeUnit code && code.isConstructor();
    }
}
