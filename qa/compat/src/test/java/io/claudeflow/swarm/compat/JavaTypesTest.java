package io.claudeflow.swarm.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The comparison of Java types finds each kind of break, and lets additions and deprecations pass. */
public class JavaTypesTest {
    public interface Released {
        record Point(int x) {}

        enum Colour {
            RED,
            GREEN
        }

        interface Listener {
            void changed(@Nullable String value);
        }

        class Client implements Cloneable {
            public static final int PORT = 1;

            public List<String> names() {
                return List.of();
            }

            public void close() {}
        }

        class Renamed {
            public void run() {}
        }
    }

    public interface Extended {
        record Point(int x, int y) {
            @Deprecated
            public Point(int x) {
                this(x, 0);
            }
        }

        enum Colour {
            RED,
            BLUE,
            GREEN
        }

        interface Listener {
            void changed(@Nullable String value);

            default void closed() {}
        }

        class Connection implements Cloneable {
            public void close() {}
        }

        class Client extends Connection {
            public static final int PORT = 1;

            public List<String> names() {
                return List.of();
            }
        }

        @Deprecated
        class Renamed {
            public void run() {}
        }
    }

    public interface Broken {
        record Point(int x, int y) {}

        enum Colour {
            RED
        }

        interface Listener {
            void changed(String value);

            void closed();
        }

        final class Client {
            static final int PORT = 1;

            public @Nullable List<Integer> names() {
                return null;
            }

            public void close() throws IOException {}
        }
    }

    /** The types inside that one, with names that are the same for all three. */
    private static Surface surface(Class<?> release) {
        var surface = new Surface();
        for (var type : release.getDeclaredClasses()) {
            JavaTypes.read(type, surface);
        }
        return Surface.parse(surface.text().replace("compat.JavaTypesTest$" + release.getSimpleName() + "$", ""));
    }

    @Test
    void additionsAndDeprecationsPass() {
        assertEquals(List.of(), Comparison.breaks(surface(Released.class), surface(Extended.class)));
    }

    @Test
    void removalsAndNarrowingFail() {
        assertEquals("""
                java Client: no longer has room for subtypes
                java Client: no longer has the supertype Cloneable
                java Client#PORT: was removed
                java Client#close(): now needs a handler of java.io.IOException
                java Client#names(): no longer has the type List<String>
                java Client#names(): now needs a check for null
                java Colour#GREEN: was removed
                java Listener: now needs an implementation of closed()
                java Listener#changed(String): no longer has nullable parameter 1
                java Point#new(int): was removed
                java Renamed: was removed""",
                String.join("\n", Comparison.breaks(surface(Released.class), surface(Broken.class))));
    }
}
