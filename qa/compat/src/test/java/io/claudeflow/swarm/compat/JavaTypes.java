package io.claudeflow.swarm.compat;

import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads what a program can use of a Java type: its supertypes, constructors, methods and fields. Deprecation is not a trait. */
final class JavaTypes {
    private static final String OURS = "io.claudeflow.swarm.";
    private static final Set<String> OF_OBJECT = Set.of("equals(Object)", "hashCode()", "toString()");

    private JavaTypes() {}

    /** Adds the type, unless it is hidden from other packages. */
    static void read(Class<?> type, Surface surface) {
        if (!isVisible(type)) {
            return;
        }
        var name = "java " + name(type);
        var element = surface.element(name).has("the form " + form(type));
        if (type.getTypeParameters().length > 0) {
            element.has(type.getTypeParameters().length + " type parameters");
        }
        boolean open = !Modifier.isFinal(type.getModifiers()) && !type.isSealed() && !type.isEnum();
        if (open) {
            element.has("room for subtypes");
        }
        supertypes(type, element);
        for (var constructor : type.getDeclaredConstructors()) {
            if (isVisible(constructor)) {
                var member = executable(constructor, surface.element(name + "#new" + parameters(constructor)));
                if (Modifier.isAbstract(type.getModifiers())) {
                    member.needs("a subtype");
                }
            }
        }
        for (var method : members(type.getMethods(), type.getDeclaredMethods())) {
            var signature = method.getName() + parameters(method);
            if (!OF_OBJECT.contains(signature)) {
                method(method, open, surface.element(name + "#" + signature));
                if (open && Modifier.isAbstract(method.getModifiers()) && method.getDefaultValue() == null) {
                    element.needs("an implementation of " + signature);
                }
            }
        }
        for (var field : members(type.getFields(), type.getDeclaredFields())) {
            field(field, surface.element(name + "#" + field.getName()));
        }
    }

    private static String form(Class<?> type) {
        return type.isInterface() ? "interface" : type.isRecord() ? "record" : type.isEnum() ? "enum" : "class";
    }

    private static void supertypes(Class<?> type, Surface.Element element) {
        var generic = Stream.concat(Stream.ofNullable(type.getGenericSuperclass()),
                Stream.of(type.getGenericInterfaces())).toList();
        var raw = Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces())).toList();
        for (int i = 0; i < raw.size(); i++) {
            if (!Set.of(Object.class, Record.class, Enum.class).contains(raw.get(i))) {
                if (isVisible(raw.get(i))) {
                    element.has("the supertype " + name(generic.get(i)));
                }
                if (raw.get(i).getName().startsWith(OURS)) {
                    supertypes(raw.get(i), element);
                }
            }
        }
    }

    /** Inherited members count, so that a member may move to a supertype. Those of libraries do not. */
    private static <M extends Member> List<M> members(M[] inherited, M[] declared) {
        return Stream.concat(Stream.of(inherited), Stream.of(declared))
                .filter(member -> isVisible(member) && member.getDeclaringClass().getName().startsWith(OURS))
                .toList();
    }

    private static void method(Method method, boolean open, Surface.Element element) {
        value(method, method.getAnnotatedReturnType(), executable(method, element));
        if (open && Modifier.isFinal(method.getModifiers())) {
            element.needs("not to be overridden");
        }
    }

    private static void field(Field field, Surface.Element element) {
        value(field, field.getAnnotatedType(), access(field, element));
        if (!Modifier.isFinal(field.getModifiers())) {
            element.has("write access");
        }
    }

    private static void value(Member member, AnnotatedType type, Surface.Element element) {
        element.has(
                (Modifier.isStatic(member.getModifiers()) ? "the static type " : "the type ") + name(type.getType()));
        if (type.isAnnotationPresent(Nullable.class)) {
            element.needs("a check for null");
        }
    }

    private static Surface.Element executable(Executable executable, Surface.Element element) {
        for (var thrown : executable.getExceptionTypes()) {
            if (!RuntimeException.class.isAssignableFrom(thrown) && !Error.class.isAssignableFrom(thrown)) {
                // A program that catches a checked exception does not compile without it either.
                element.needs("a handler of " + name(thrown)).has("the exception " + name(thrown));
            }
        }
        var parameters = executable.getAnnotatedParameterTypes();
        for (int i = 0; i < parameters.length; i++) {
            if (parameters[i].isAnnotationPresent(Nullable.class)) {
                element.has("nullable parameter " + (i + 1));
            }
        }
        if (executable.isVarArgs()) {
            element.has("variable arguments");
        }
        return access(executable, element);
    }

    private static Surface.Element access(Member member, Surface.Element element) {
        return Modifier.isProtected(member.getModifiers()) ? element.needs("access from a subtype") : element;
    }

    private static String parameters(Executable executable) {
        return Stream.of(executable.getGenericParameterTypes())
                .map(JavaTypes::name)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static boolean isVisible(Class<?> type) {
        var owner = type.getDeclaringClass();
        return isVisible(type.getModifiers()) && (owner == null || isVisible(owner));
    }

    private static boolean isVisible(Member member) {
        return isVisible(member.getModifiers()) && !member.isSynthetic();
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static String name(Type type) {
        return type.getTypeName().replace(OURS, "").replaceAll("java\\.(lang|util|time)\\.(?=[A-Z])", "");
    }
}
