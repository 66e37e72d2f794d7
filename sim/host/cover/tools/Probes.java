package zoobreak.cover;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jacoco.agent.rt.internal.asm.Label;
import org.jacoco.agent.rt.internal.asm.Opcodes;
import org.jacoco.agent.rt.internal.core.data.ExecutionData;
import org.jacoco.agent.rt.internal.core.internal.flow.IFrame;
import org.jacoco.agent.rt.internal.core.internal.flow.LabelInfo;
import org.jacoco.agent.rt.internal.core.internal.flow.MethodProbesVisitor;

/**
 * Finds which handlers of one method were entered. Covered lines cannot tell, because a catch shares its line with the end of
 * its try. JaCoCo has a probe wherever paths join, so the first probe on each path from a handler is reached only through that.
 */
abstract class Probes extends MethodProbesVisitor {
    static final class Handler {
        final Set<String> types = new LinkedHashSet<>();
        int line;
        boolean entered;
    }

    private final ExecutionData data; // null if no code of the class ran
    private final Map<Label, Handler> handlers = new LinkedHashMap<>();
    private final Map<Label, Handler> jumpedFrom = new HashMap<>();
    private Handler current; // from which the present instruction is reached without a probe, or null
    private int line;
    private boolean ran;

    Probes(ExecutionData data) { this.data = data; }

    abstract void report(Handler handler, boolean methodRan);

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
        if (type != null) { // not finally or synchronized
            handlers.computeIfAbsent(handler, label -> new Handler()).types.add(type.replaceAll(".*[/$]", ""));
        }
    }

    @Override
    public void visitLabel(Label label) {
        current = handlers.getOrDefault(label, jumpedFrom.getOrDefault(label, current));
        visitLineNumber(line, label);
    }

    @Override
    public void visitLineNumber(int number, Label label) {
        line = number;
        if (handlers.containsKey(label)) {
            handlers.get(label).line = number;
        }
    }

    @Override
    public void visitProbe(int probe) {
        count(probe);
        current = null;
    }

    @Override
    public void visitInsnWithProbe(int opcode, int probe) { visitProbe(probe); }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        jumpedFrom.put(target, current);
        current = opcode == Opcodes.GOTO ? null : current;
    }

    @Override
    public void visitJumpInsnWithProbe(int opcode, Label target, int probe, IFrame frame) {
        count(probe);
        current = opcode == Opcodes.GOTO ? null : current;
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label other, Label... cases) { visitSwitch(other, cases); }

    @Override
    public void visitLookupSwitchInsn(Label other, int[] keys, Label[] cases) { visitSwitch(other, cases); }

    @Override
    public void visitTableSwitchInsnWithProbes(int min, int max, Label other, Label[] cases, IFrame frame) { visitSwitch(other, cases); }

    @Override
    public void visitLookupSwitchInsnWithProbes(Label other, int[] keys, Label[] cases, IFrame frame) { visitSwitch(other, cases); }

    @Override
    public void visitEnd() {
        for (Handler handler : handlers.values()) {
            report(handler, ran);
        }
    }

    private void visitSwitch(Label other, Label[] cases) {
        visitCase(other);
        for (Label target : cases) {
            visitCase(target);
        }
        current = null;
    }

    private void visitCase(Label target) {
        if (LabelInfo.getProbeId(target) == LabelInfo.NO_PROBE) {
            jumpedFrom.put(target, current);
        } else {
            count(LabelInfo.getProbeId(target));
        }
    }

    private void count(int probe) {
        boolean hit = data != null && data.getProbes()[probe];
        ran |= hit;
        if (hit && current != null) {
            current.entered = true;
        }
    }
}
