package io.claudeflow.swarm.jobs.table.runs;

import java.util.AbstractList;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A list that computes an element when it is asked for, and keeps only the last one. Not for several threads. */
final class ComputedList<T> extends AbstractList<T> implements RandomAccess {
    private final int size;
    private final IntFunction<T> element;
    private int lastIndex = -1;
    private @Nullable T last;

    ComputedList(int size, IntFunction<T> element) {
        this.size = size;
        this.element = element;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public T get(int index) {
        if (last == null || index != lastIndex) {
            last = element.apply(Objects.checkIndex(index, size));
            lastIndex = index;
        }
        return last;
    }
}
