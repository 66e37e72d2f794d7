"""Makes the exit of an inner pytest cheap. No snapshot has it, so each run pays for it in each client."""
import gc


def spare_pytest_from_collection() -> None:
    """pytest and the interpreter collect garbage several times at the end, which copies each page of the snapshot that has an object.

    This is called before the user's code is imported, so the objects of that are still collected. The exit stays the usual one:
    os._exit would skip exit handlers and finalizers, and hide a thread that never ends.
    """
    gc.freeze()
