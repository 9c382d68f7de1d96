import { defineLibraryTests } from './library-tests.ts';

defineLibraryTests(2);
