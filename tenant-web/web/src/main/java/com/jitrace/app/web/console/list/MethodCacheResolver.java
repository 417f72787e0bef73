package com.jitrace.app.web.console.list;

import jakarta.el.ELContext;
import jakarta.el.ELException;
import jakarta.el.ELResolver;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calls the application's methods from expressions; registered in faces-config.xml. The standard resolver searches all methods of a class at each
 * call, and a list makes thousands. Overloaded methods, and arguments that need converting, are left to it.
 */
public class MethodCacheResolver extends ELResolver {
    private record Call(Class<?> type, String name, int arguments) {}

    private final Map<Call, Optional<Method>> methods = new ConcurrentHashMap<>();

    @Override
    public @Nullable Object invoke(
            ELContext context,
            @Nullable Object base,
            Object name,
            Class<?> @Nullable [] types,
            @Nullable Object @Nullable [] arguments) {
        if (base == null || arguments == null) {
            return null;
        }
        Method method = methods.computeIfAbsent(
                        new Call(base.getClass(), name.toString(), arguments.length), MethodCacheResolver::find)
                .orElse(null);
        if (method == null || !takes(method, arguments)) {
            return null;
        }
        try {
            Object result =
                    method.invoke(base, method.isVarArgs() ? packed(arguments, fixedParameters(method)) : arguments);
            context.setPropertyResolved(base, name);
            return result;
        } catch (InvocationTargetException e) {
            throw new ELException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new ELException(e);
        }
    }

    private static Optional<Method> find(Call call) {
        return Optional.of(Stream.of(call.type().getMethods())
                        .filter(method -> method.getName().equals(call.name())
                                && (method.isVarArgs() || method.getParameterCount() == call.arguments()))
                        .toList())
                .filter(found -> found.size() == 1)
                .map(List::getFirst)
                .filter(method -> fixedParameters(method) <= call.arguments()
                        && Modifier.isPublic(method.getDeclaringClass().getModifiers())
                        && method.getDeclaringClass().getName().startsWith("com.jitrace."));
    }

    /** Whether no argument has to be converted. */
    private static boolean takes(Method method, @Nullable Object[] arguments) {
        Class<?>[] types = method.getParameterTypes();
        int fixed = fixedParameters(method);
        for (int i = 0; i < arguments.length; i++) {
            Object argument = arguments[i];
            boolean fits = i >= fixed
                    ? argument != null && !argument.getClass().isArray()
                    : types[i].isInstance(argument)
                            || (types[i] == long.class && (argument instanceof Long || argument instanceof Integer));
            if (!fits) {
                return false;
            }
        }
        return !method.isVarArgs() || types[fixed] == Object[].class;
    }

    private static int fixedParameters(Method method) {
        return method.getParameterCount() - (method.isVarArgs() ? 1 : 0);
    }

    private static @Nullable Object[] packed(@Nullable Object[] arguments, int fixed) {
        @Nullable Object[] packed = Arrays.copyOf(arguments, fixed + 1);
        packed[fixed] = Arrays.copyOfRange(arguments, fixed, arguments.length);
        return packed;
    }

    @Override
    public @Nullable Object getValue(ELContext context, Object base, Object property) {
        return null;
    }

    @Override
    public @Nullable Class<?> getType(ELContext context, Object base, Object property) {
        return null;
    }

    @Override
    public void setValue(ELContext context, Object base, Object property, Object value) {
        // it resolves no property
    }

    @Override
    public boolean isReadOnly(ELContext context, Object base, Object property) {
        return false;
    }

    @Override
    public @Nullable Class<?> getCommonPropertyType(ELContext context, Object base) {
        return null;
    }
}
