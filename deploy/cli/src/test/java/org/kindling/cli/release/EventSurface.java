package org.kindling.cli.release;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.Fact;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Address;

/** Names and fields of events, as samples of every kind of fact describe themselves. */
final class EventSurface {
    /** Each takes other booleans, enum constants and subtypes. */
    private static final int VARIANTS = 24;

    private static final PublicKey KEY = new PublicKey(Bytes.wrap(new byte[32]));
    private static final Map<Class<?>, Object> FIXED = Map.of(
            int.class,
            1,
            long.class,
            1L,
            double.class,
            1.0,
            String.class,
            "text",
            Instant.class,
            Instant.EPOCH,
            Hash.class,
            Hash.ZERO,
            PublicKey.class,
            KEY,
            Address.class,
            Address.of(KEY),
            NodeId.class,
            NodeId.of(KEY),
            Endpoint.class,
            new Endpoint("192.0.2.7", 1));

    private EventSurface() {}

    static Surface describe() throws ReflectiveOperationException {
        Surface surface = new Surface();
        add(surface, Fact.class);
        return surface;
    }

    private static void add(Surface surface, Class<?> kind) throws ReflectiveOperationException {
        if (kind.isSealed()) {
            for (Class<?> subtype : kind.getPermittedSubclasses()) {
                add(surface, subtype);
            }
            return;
        }
        List<InvocationTargetException> refusals = new ArrayList<>();
        for (int variant = 0; variant < VARIANTS; variant++) {
            try {
                Fact fact = (Fact) sample(kind, variant);
                surface.addAll(
                        fact.verb(), fact.fields().stream().map(Fact.Field::key).toList());
            } catch (InvocationTargetException contradictory) {
                refusals.add(contradictory);
            }
        }
        if (refusals.size() == VARIANTS) {
            throw new AssertionError("no sample of " + kind + "; add one of its parts to FIXED", refusals.get(0));
        }
    }

    private static Object sample(Type type, int variant) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            Object element = sample(generic.getActualTypeArguments()[0], variant);
            if (generic.getRawType() == Optional.class) {
                return variant < VARIANTS / 2 ? Optional.of(element) : Optional.empty();
            }
            return List.of(element);
        }
        Class<?> plain = (Class<?>) type;
        if (FIXED.containsKey(plain)) {
            return FIXED.get(plain);
        } else if (plain == boolean.class) {
            return variant % 2 == 0;
        } else if (plain.isEnum()) {
            return plain.getEnumConstants()[variant % plain.getEnumConstants().length];
        } else if (plain.isSealed()) {
            return sample(plain.getPermittedSubclasses()[variant % plain.getPermittedSubclasses().length], variant);
        } else if (!plain.isRecord()) {
            throw new AssertionError("no sample of " + plain + "; add one to FIXED");
        }
        RecordComponent[] parts = plain.getRecordComponents();
        Object[] values = new Object[parts.length];
        for (int i = 0; i < parts.length; i++) {
            values[i] = sample(parts[i].getGenericType(), variant);
        }
        Constructor<?> canonical = plain.getDeclaredConstructor(
                Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new));
        return canonical.newInstance(values);
    }
}
