package io.claudeflow.swarm.neural.inference;

import io.claudeflow.swarm.mesh.neural.Tensor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Joins and splits tensors along their first dimension. */
final class Batches {
    private Batches() {}

    /** The number of rows; 0 if the tensors differ in it. */
    static long rows(List<Tensor> tensors) {
        long rows = -1;
        for (var tensor : tensors) {
            long its = tensor.shape().length == 0 ? 0 : tensor.shape()[0];
            rows = rows < 0 || rows == its ? its : 0;
        }
        return Math.max(0, rows);
    }

    static long bytes(List<Tensor> tensors) {
        long bytes = 0;
        for (var tensor : tensors) {
            bytes += tensor.data().length;
        }
        return bytes;
    }

    /** Whether the inputs of two requests differ in nothing but their number of rows. */
    static boolean joinable(List<Tensor> one, List<Tensor> other) {
        for (int at = 0; at < one.size(); at++) {
            var a = one.get(at).shape();
            var b = other.get(at).shape();
            if (!Arrays.equals(a, 1, a.length, b, 1, b.length)) {
                return false;
            }
        }
        return true;
    }

    static List<Tensor> join(List<List<Tensor>> requests, long rows) {
        var joined = new ArrayList<Tensor>();
        for (var first : requests.getFirst()) {
            var whole = withRows(first, rows);
            var data = whole.buffer();
            requests.forEach(inputs -> data.put(inputs.get(joined.size()).data()));
            joined.add(whole);
        }
        return joined;
    }

    static List<Tensor> slice(List<Tensor> tensors, long from, long rows) {
        var parts = new ArrayList<Tensor>(tensors.size());
        for (var whole : tensors) {
            var part = withRows(whole, rows);
            System.arraycopy(whole.data(), bytes(whole, from), part.data(), 0, part.data().length);
            parts.add(part);
        }
        return parts;
    }

    private static Tensor withRows(Tensor like, long rows) {
        var shape = like.shape().clone();
        shape[0] = rows;
        return new Tensor(like.name(), like.datatype(), shape, new byte[bytes(like, rows)]);
    }

    private static int bytes(Tensor tensor, long rows) {
        return Math.toIntExact(tensor.data().length / tensor.shape()[0] * rows);
    }
}
