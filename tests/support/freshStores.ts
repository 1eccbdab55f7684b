import { resetState } from '../../src/app/ui/createStore.ts';

// The files of one worker share the app's stores, so each file would otherwise start with what the one before has left.
resetState();
