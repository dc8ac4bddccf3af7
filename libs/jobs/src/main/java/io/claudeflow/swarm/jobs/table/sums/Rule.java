package io.claudeflow.swarm.jobs.table.sums;

import io.claudeflow.swarm.jobs.table.sums.Expression.Field;
import io.claudeflow.swarm.jobs.table.sums.Expression.Operation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An equation between the numbers of an answer. */
record Rule(Expression left, Expression right) {
    String text() {
        return left.text() + " = " + right.text();
    }

    /** Returns the fields, sums and previous values of both sides. Rules with the same operands count as versions of one rule. */
    Set<Expression> operands() {
        return Stream.concat(left.operands(), right.operands()).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    Stream<String> names() {
        return Stream.concat(left.names(), right.names());
    }

    /** Returns the operands of one kind. */
    <T extends Expression> List<T> all(Class<T> kind) {
        return operands().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Returns the same equation with a single field on the right side, if one of the sides is a single field. */
    Rule withResultLast() {
        return left instanceof Field && !(right instanceof Field) ? new Rule(right, left) : this;
    }

    /** Whether a side multiplies or divides, outside of its sums. */
    boolean multiplies() {
        return multiplies(left) || multiplies(right);
    }

    private static boolean multiplies(Expression side) {
        return side instanceof Operation operation
                && (operation.multiplies() || multiplies(operation.left()) || multiplies(operation.right()));
    }
}
