package org.kindling.api;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.problem.ProblemDetails;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;

/** Makes random values of the types of the API. */
record RandomAnswers(Random random) {
    /** The requests and answers of all routes that are records, and the problem. */
    static final List<Class<?>> TYPES = Stream.concat(
                    Stream.of(ProblemDetails.class),
                    Stream.of(PeerRoutes.class, TrackerRoutes.class)
                            .flatMap(routes -> Stream.of(routes.getFields()))
                            .flatMap(route ->
                                    Stream.of(((ParameterizedType) route.getGenericType()).getActualTypeArguments()))
                            .<Class<?>>map(type -> (Class<?>) type))
            .filter(Class::isRecord)
            .distinct()
            .sorted(Comparator.comparing(Class::getName))
            .toList();

    private static final String CHARACTERS = "aZ0 \"\\/\n\u0000é\u202e{}[]:,";

    Object of(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            if (generic.getRawType() == Optional.class) {
                return random.nextBoolean() ? Optional.of(of(arguments[0])) : Optional.empty();
            }
            return generic.getRawType() == Map.class
                    ? Map.of(of(arguments[0]), of(arguments[1]))
                    : Stream.generate(() -> of(arguments[0]))
                            .limit(random.nextInt(3))
                            .toList();
        }
        Class<?> raw = (Class<?>) type;
        if (raw.isEnum()) {
            return any(raw.getEnumConstants());
        }
        return raw.isSealed() ? of(any(raw.getPermittedSubclasses())) : named(raw);
    }

    private Object named(Class<?> type) {
        return switch (type.getSimpleName()) {
            case "String" ->
                random.ints(random.nextInt(6), 0, CHARACTERS.length())
                        .mapToObj(at -> CHARACTERS.substring(at, at + 1))
                        .collect(Collectors.joining());
            case "long", "Long" -> random.nextLong();
            case "int", "Integer" -> random.nextInt();
            case "double", "Double" -> Double.longBitsToDouble(random.nextLong());
            case "boolean", "Boolean" -> random.nextBoolean();
            case "Instant" -> Instant.ofEpochMilli(random.nextLong());
            case "Hash" -> new Hash(bytes(Hash.SIZE));
            case "PublicKey" -> new PublicKey(bytes(PublicKey.SIZE));
            case "NodeId" -> new NodeId(bytes(NodeId.SIZE));
            case "Unit" -> new Unit(random.nextBoolean() ? "" : "€", random.nextInt(Unit.DECIMALS_MAX + 1));
            default -> record(type);
        };
    }

    private Object record(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        try {
            return type.getConstructor(
                            Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(Stream.of(components)
                            .map(each -> of(each.getGenericType()))
                            .toArray());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot make a " + type, e);
        }
    }

    private Bytes bytes(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    private <T> T any(T[] choices) {
        return choices[random.nextInt(choices.length)];
    }
}
