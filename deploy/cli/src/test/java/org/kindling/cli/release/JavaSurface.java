package org.kindling.cli.release;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.PeerRoutes;
import org.kindling.client.KindlingClient;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalNetworkBuilder;
import org.kindling.localnet.LocalPeer;
import org.kindling.peer.boundary.Attendance;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerNode;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.Fault;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;

/** The public signatures of the stable classes, and of all our types in those signatures. */
final class JavaSurface {
    private static final List<Class<?>> ROOTS = List.of(
            Tracker.class,
            TrackerOptions.class,
            PeerNode.class,
            PeerOptions.class,
            Facilities.class,
            ApiClient.class,
            LocalNetwork.class,
            LocalNetworkBuilder.class,
            LocalPeer.class,
            Attendance.class);

    /** One class of each package that is promised with its subpackages. */
    private static final List<Class<?>> PACKAGES = List.of(Fault.class, PeerRoutes.class, KindlingClient.class);

    /** Written by protoc, and different with each of its versions. */
    private static final String GENERATED = "org.kindling.protocol.schema";

    /** No signature of a promised type may name a type of such a package. */
    private static final String INTERNAL = ".internal.";

    private static final String OPEN = "open to subtypes";
    private static final Pattern OWN_TYPE = Pattern.compile("org\\.kindling\\.[\\w.$]*\\w");
    private static final Pattern PACKAGE = Pattern.compile("\\b([a-z]\\w*\\.)+(?=[A-Z])");
    private static final Pattern OF_EVERY_CLASS = Pattern.compile("equals|hashCode|toString");

    private final Surface surface = new Surface();
    private final Deque<String> waiting = new ArrayDeque<>();

    private JavaSurface() {}

    /** @param released types that are described even if no signature names them any more */
    static Surface describe(Set<String> released) throws IOException, ClassNotFoundException {
        JavaSurface java = new JavaSurface();
        List<Class<?>> promised = new ArrayList<>(ROOTS);
        for (Class<?> sample : PACKAGES) {
            promised.addAll(ClassFiles.of(sample, sample.getPackageName()));
        }
        promised.stream()
                .map(Class::getName)
                .filter(name -> !name.contains(INTERNAL))
                .forEach(java.waiting::add);
        java.waiting.addAll(released);
        Set<String> seen = new HashSet<>();
        while (!java.waiting.isEmpty()) {
            String name = java.waiting.remove();
            if (name.contains(INTERNAL)) {
                throw new AssertionError("a promised signature names " + name);
            }
            if (seen.add(name) && !name.startsWith(GENERATED) && exists(name)) {
                java.add(Class.forName(name, false, Fault.class.getClassLoader()));
            }
        }
        return java.surface;
    }

    /** The types that only a signature would make stable, and that no release has promised. */
    static List<String> accidental(Surface present, Set<String> released) {
        return present.subjects().stream()
                .filter(name -> !released.contains(name))
                .map(name -> name.replaceFirst("\\$.*", ""))
                .filter(name -> !released.contains(name))
                .filter(name -> ROOTS.stream().noneMatch(root -> root.getName().equals(name)))
                .filter(name -> PACKAGES.stream().noneMatch(sample -> name.startsWith(sample.getPackageName() + ".")))
                .toList();
    }

    /** The abstract methods that a class of a user, written for this release, does not implement. */
    static Surface unimplemented(Surface release) throws ClassNotFoundException {
        JavaSurface java = new JavaSurface();
        for (String name : release.subjects()) {
            if (release.of(name).contains(OPEN) && exists(name)) {
                Stream.of(Class.forName(name, false, Fault.class.getClassLoader())
                                .getMethods())
                        .filter(method -> isOwn(method) && Modifier.isAbstract(method.getModifiers()))
                        .forEach(method -> java.surface.add(name, java.signature(method)));
            }
        }
        return java.surface.without(release);
    }

    private static boolean exists(String name) {
        return Fault.class.getResource("/" + name.replace('.', '/') + ".class") != null;
    }

    private void add(Class<?> type) {
        if (!isPublic(type)) {
            return;
        }
        Set<String> promises = new TreeSet<>();
        promises.add(type.isInterface() ? "interface" : type.isEnum() ? "enum" : type.isRecord() ? "record" : "class");
        if (!type.isSealed() && !Modifier.isFinal(type.getModifiers())) {
            promises.add(OPEN);
        }
        supertypes(type)
                .filter(parent ->
                        isPublic(parent) && !List.of(Object.class, Record.class).contains(parent))
                .forEach(parent -> promises.add("is " + name(parent)));
        Stream.of(type.getDeclaredClasses()).forEach(this::name);
        if (type.isSealed()) {
            Stream.of(type.getPermittedSubclasses()).forEach(this::name);
        }
        for (Constructor<?> constructor : type.getConstructors()) {
            promises.add("new" + parameters(constructor));
        }
        for (Field field : type.getFields()) {
            promises.add(field.getName() + (field.isEnumConstant() ? "" : ": " + name(field.getGenericType())));
        }
        Stream.of(type.getMethods()).filter(JavaSurface::isOwn).forEach(method -> promises.add(signature(method)));
        surface.addAll(type.getName(), promises);
    }

    private static boolean isPublic(Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        return Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .flatMap(parent ->
                        parent == Enum.class ? Stream.empty() : Stream.concat(Stream.of(parent), supertypes(parent)));
    }

    private static boolean isOwn(Method method) {
        return method.getDeclaringClass().getName().startsWith("org.kindling.")
                && !method.isSynthetic()
                && !OF_EVERY_CLASS.matcher(method.getName()).matches();
    }

    private String signature(Method method) {
        return method.getName() + parameters(method) + ": " + name(method.getGenericReturnType())
                + (Modifier.isStatic(method.getModifiers()) ? ", static" : "");
    }

    private String parameters(Executable executable) {
        String thrown = Arrays.stream(executable.getExceptionTypes())
                .filter(exception -> !RuntimeException.class.isAssignableFrom(exception))
                .map(this::name)
                .sorted()
                .collect(Collectors.joining(", "));
        return Arrays.stream(executable.getGenericParameterTypes())
                        .map(this::name)
                        .collect(Collectors.joining(", ", "(", ")"))
                + (thrown.isEmpty() ? "" : " throws " + thrown);
    }

    /** The name without packages. Our own types in it become subjects, under their full names. */
    private String name(Type type) {
        for (Matcher own = OWN_TYPE.matcher(type.getTypeName()); own.find(); ) {
            waiting.add(own.group());
        }
        return PACKAGE.matcher(type.getTypeName()).replaceAll("").replace('$', '.');
    }
}
