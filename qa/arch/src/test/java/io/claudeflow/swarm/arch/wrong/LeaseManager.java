package io.claudeflow.swarm.arch.wrong;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.claudeflow.swarm.arch.wrong.cycle.Holder;
import org.jspecify.annotations.Nullable;

/** A banned name, a vendor's type outside its home, the environment read outside Main, and a cycle of packages. */
public final class LeaseManager {
    @Nullable
    JavaClasses vendor;
    @Nullable
    Holder holder;

    @Nullable
    String home() {
        return System.getenv("HOME");
    }
}
